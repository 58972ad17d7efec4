    __identity__: { environment: __forgeEnvironment__, log_role: storage.uploader }
