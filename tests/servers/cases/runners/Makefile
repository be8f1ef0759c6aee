NODE ?= true

test:
	$(NODE)
