services:
  app:
    image: ./image.tar
    restart: on-failure:2
    command: sh -c 'echo up; test -e /again || sleep 2.5; touch /again; exit 1'
