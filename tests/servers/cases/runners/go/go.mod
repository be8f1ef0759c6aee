module pool
