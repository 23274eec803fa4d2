# Members of a cluster, each with a machine and a name of its own.
version: "3.8"
x-broker: &broker
  image: apache/kafka:3.8.0
  networks: [kafka]
services:
  kafka1:
    <<: *broker
    hostname: kafka1
    volumes: ["kafka1:/var/lib/kafka/data"]
    deploy: { placement: { constraints: [node.labels.kafka == 1] } }
  kafka2:
    <<: *broker
    hostname: kafka2
    volumes: ["kafka2:/var/lib/kafka/data"]
    deploy: { placement: { constraints: [node.labels.kafka == 2] } }
  kafka3:
    <<: *broker
    hostname: kafka3
    volumes: ["kafka3:/var/lib/kafka/data"]
    deploy: { placement: { constraints: [node.labels.kafka == 3] } }
  consumer:
    image: example/consumer:12
    networks: [kafka]
    environment: { BOOTSTRAP: "kafka1:9092,kafka2:9092,kafka3:9092" }
    deploy: { replicas: 3 }
volumes:
  kafka1:
  kafka2:
  kafka3:
networks:
  kafka: { driver: overlay, attachable: true }
