"""The service imports this module, but never calls its function."""


def never_called():
    from antithesis.assertions import sometimes
    sometimes(True, "it runs", {})
