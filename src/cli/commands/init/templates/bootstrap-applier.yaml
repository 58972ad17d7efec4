    __identity__:
      project_roles: [roles/browser, roles/pubsub.editor]
      log_roles: [roles/storage.objectViewer, roles/storage.objectCreator]
      conditions:
        - assertion.environment == '__forgeEnvironment__'
        - __applyCondition__
