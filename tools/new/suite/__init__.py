"""This file keeps pytest from putting this folder on the import path of your other tests."""
