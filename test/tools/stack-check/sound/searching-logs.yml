version: "3.8"
services:
  elasticsearch:
    image: docker.elastic.co/elasticsearch/elasticsearch:8.14.1
    environment:
      discovery.type: single-node
      ES_JAVA_OPTS: -Xms1g -Xmx1g
    volumes: ["elastic:/usr/share/elasticsearch/data"]
    deploy:
      resources: { limits: { memory: 2G }, reservations: { memory: 2G } }
      placement: { constraints: [node.labels.elastic == yes] }
  kibana:
    image: docker.elastic.co/kibana/kibana:8.14.1
    ports: ["5601:5601"]
    healthcheck: { test: curl -f localhost:5601/api/status, interval: 5s, start_period: 2m }
    deploy:
      update_config: { order: start-first }
  filebeat:
    image: docker.elastic.co/beats/filebeat:8.14.1
    user: root
    volumes:
      - /var/lib/docker/containers:/var/lib/docker/containers:ro
      - /var/run/docker.sock:/var/run/docker.sock:ro
    deploy: { mode: global }
volumes:
  elastic:
