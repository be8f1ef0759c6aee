"""Overfills its output, and then prints how much of a second write has fitted without waiting."""
import os

os.write(1, bytes(2_500_000))
os.write(1, bytes(100_000))
sum(range(3_000_000))
os.set_blocking(1, False)
fitted = os.write(1, bytes(2_000_000))
os.set_blocking(1, True)
print(fitted)
