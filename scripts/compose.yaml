# Three peers on one machine, with made-up readings, to try the image:
#
#   mvn -Pimage -Dmaven.test.skip package && docker load -i target/sensornet_0.17.0_image.tar
#   docker compose -f scripts/compose.yaml up          then open http://localhost:8081/
#
# These peers need no key, because their readings are mock. For several machines, see "Container image" in docs/reference/platforms.md.
x-peer: &peer
  image: sensornet:0.17.0
  restart: unless-stopped
  environment:
    PEER_BIND: eth0
    PEER_HTTP_BIND: eth0
    PEER_SENSOR: mock
    PEER_SENSOR_INTERVAL: 1s
  healthcheck:
    test:
      - CMD
      - bash
      - -c
      - exec 3<>/dev/tcp/$$HOSTNAME/8080 && printf 'GET /readyz HTTP/1.0\r\nHost:localhost\r\n\r\n' >&3 && read -r line <&3 && [[ $$line == *" 200 "* ]]
    interval: 10s
    timeout: 5s
    start_period: 30s

services:
  attic:
    <<: *peer
    command: [--peer-id, attic]
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["attic:/data"]
  cellar:
    <<: *peer
    command: [--peer-id, cellar]
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["cellar:/data"]
  roof:
    <<: *peer
    command: [--peer-id, roof]
    ports: ["127.0.0.1:8083:8080"]
    volumes: ["roof:/data"]

volumes:
  attic:
  cellar:
  roof:
