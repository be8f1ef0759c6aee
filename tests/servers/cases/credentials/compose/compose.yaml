services:
  api:
    image: host
    command: sh -c 'echo using $$DB_PW $$A_SECRET $$B_SECRET; sleep 2; kill -ABRT $$$$'
    environment: { DB_PW: S3CRT-of-compose, A_SECRET: "${LIVE}", B_SECRET: "${OF_THE_SHELL:?}" }
