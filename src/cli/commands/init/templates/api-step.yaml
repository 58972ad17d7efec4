  - step: apis
    action: google.serviceusage.services.enable
    input: { services: [pubsub.googleapis.com] }
