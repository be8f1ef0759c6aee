"""No program imports this module."""
from antithesis.assertions import reachable

reachable("another program", {})
