  - step: billing__billingWhen__
    action: google.cloudbilling.projects.link
    input: { billing_account: __billingAccount__ }
