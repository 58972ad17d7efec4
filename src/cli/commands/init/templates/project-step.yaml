  # Creates the project if it is missing. For an existing one, give its present parent, or the plan shows a move.
  - step: project
    action: google.cloudresourcemanager.projects.ensure
    input: { project_id: "{{ infra.project }}", parent: __parent__ }
