services:
  web:
    image: host
    command: python3 -SB /project/service.py
    environment: { FROM_FILE: "${FROM_FILE}", FROM_SHELL: "${FROM_SHELL}", PORT: "${PORT}", STAGE: "${STAGE}" }
    restart: always
