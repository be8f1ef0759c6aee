services:
  app:
    image: ./image.tar
    command: sh -c 'exec httpd -f -p 172.28.1.2:80 -h /etc'
    container_name: a
    networks: { n: { ipv4_address: 172.28.1.2 } }
  caller:
    image: ./image.tar
    command: sh /project/scripts/names.sh
    extra_hosts: ["old:172.28.1.2"]
