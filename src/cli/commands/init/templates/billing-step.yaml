  - step: billing__billingWhen__
    action: google.cloudbilling.projects.link
    input: { project_id: "{{ workload.project }}", billing_account: __billingAccount__ }
