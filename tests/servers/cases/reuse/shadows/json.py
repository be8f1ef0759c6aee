"""This module has the name of one in the standard library."""
print("our own")
