  - step: apis
    action: google.serviceusage.services.enable
    input: { project_id: "{{ workload.project }}", services: [pubsub.googleapis.com] }
