/**
 * The kinds whose delete is a plain `deletion`, by reason and service. Judge a new one by Google's description: if it has
 * data that no playbook brings back, its rules need `loses`.
 */
export const WITHOUT_DATA: Readonly<Record<string, string>> = {
  'Its step has its whole content, as one record, file or value.': `
    aiplatform: agents.tasks collaborativeProjects.memories evaluationItems memoryBanks.memories
      metadataStores.artifacts metadataStores.contexts metadataStores.executions ragCorpora.ragFiles.ragMetadata
      reasoningEngines.a2aTasks reasoningEngines.feedbackEntries reasoningEngines.memories taskStores.a2aTaskRecords
    apigee: apis.keyvaluemaps.entries environments.keyvaluemaps.entries environments.resourcefiles
      keyvaluemaps.entries
    apigeeregistry: apis.artifacts apis.deployments.artifacts apis.versions.artifacts apis.versions.specs
      apis.versions.specs.artifacts artifacts
    apihub: apis.versions.specs
    artifactregistry: repositories.attachments
    chronicle: instances.dataTables.dataTableRows
    cloudtasks: queues.tasks
    composer: environments.userWorkloadsConfigMaps environments.userWorkloadsSecrets
    connectors: connections.entityTypes.entities
    contactcenterinsights: authorizedViewSets.authorizedViews.conversations.assessments
      authorizedViewSets.authorizedViews.conversations.assessments.notes
      authorizedViewSets.authorizedViews.conversations.feedbackLabels conversations.assessments
      conversations.assessments.notes conversations.feedbackLabels datasets.conversations.feedbackLabels
    containeranalysis: notes occurrences
    datalabeling: datasets.annotatedDatasets.feedbackThreads.feedbackMessages
    dataplex: entryGroups.entries
    dialogflow: agent.knowledgeBases.documents knowledgeBases.documents
    discoveryengine: collections.dataStores.branches.documents dataStores.branches.documents
      sampleQuerySets.sampleQueries
    drive: files.comments files.comments.replies
    healthcare: datasets.consentStores.consentArtifacts datasets.consentStores.consents
      datasets.consentStores.userDataMappings datasets.hl7V2Stores.messages
    managedkafka: schemaRegistries.contexts.subjects.versions schemaRegistries.subjects.versions
    parametermanager: parameters parameters.versions templates templates.versions
    securesourcemanager: repositories.issues.issueComments repositories.pullRequests.pullRequestComments
    storage: buckets.objects
    translate: glossaries.glossaryEntries
    vectorsearch: collections.dataObjects`,
  'It is a run, or the record of one.': `
    aiplatform: batchPredictionJobs customJobs dataLabelingJobs endpoints.responses evaluationExperiments
      evaluationRuns hyperparameterTuningJobs modelDeploymentMonitoringJobs modelMonitors.modelMonitoringJobs
      nasJobs notebookExecutionJobs pipelineJobs publishers.v1.responses trainingPipelines
    batch: jobs
    bigquery: jobs
    bigquerydatatransfer: transferConfigs.runs
    ces: apps.evaluationRuns apps.evaluations.results apps.scheduledEvaluationRuns
    cloudkms: singleTenantHsmInstances.proposals
    compute: instanceGroupManagers.resizeRequests rollouts
    config: previews
    contactcenterinsights: conversations.analyses
    dataform: repositories.workflowInvocations
    datalabeling: datasets.annotatedDatasets.feedbackThreads evaluationJobs
    datamigration: migrationJobs
    dataplex: changeRequests
    dataproc: batches jobs sessions
    dialogflow: generators.evaluations
    dlp: dlpJobs
    firebaseapphosting: backends.builds
    gkebackup: restorePlans.restores
    gkehub: rollouts
    metastore: services.migrationExecutions
    migrationcenter: assetsExportJobs importJobs importJobs.importDataFiles reportConfigs.reports
    notebooks: executions
    run: jobs.executions
    spanner: instances.databases.sessions
    storagebatchoperations: jobs
    transcoder: jobs
    workloadmanager: deployments.actuations evaluations.executions`,
  'It is computed or copied from data that stays.': `
    aiplatform: cachedContents featureOnlineStores.featureViews
    bigtableadmin: instances.materializedViews
    contactcenterinsights: issueModels
    dataplex: lakes.entities lakes.entities.partitions
    dialogflow: conversationModels
    dlp: fileStoreDataProfiles storedInfoTypes tableDataProfiles
    documentai: processors.processorVersions
    firestore: databases.collectionGroups.indexes databases.indexes
    translate: glossaries models
    vectorsearch: collections.indexes`,
  'It runs code. Its lasting data is on disks or in stores, which are judged themselves.': `
    aiplatform: persistentResources
    appengine: apps.modules apps.modules.versions apps.modules.versions.instances apps.services
      apps.services.versions apps.services.versions.instances
    cloudfunctions: functions
    compute: instanceGroupManagers instances multiMigs nodeGroups
    config: deployments
    container: clusters.nodePools
    edgecontainer: clusters.nodePools
    firebaseapphosting: backends
    gkemulticloud: awsClusters.awsNodePools azureClusters.azureNodePools
    gkeonprem: bareMetalClusters.bareMetalNodePools vmwareClusters.vmwareNodePools
    managedkafka: connectClusters
    oracledatabase: goldengateDeployments
    run: instances jobs revisions services services.revisions workerPools workerPools.revisions
    workloadmanager: deployments`,
  'It only groups or points to resources, which have their own deletes.': `
    aiplatform: featureGroups featureGroups.featureMonitors featureGroups.features
    assuredworkloads: workloads
    cloudkms: keyRings
    cloudresourcemanager: folders v2.folders
    dataform: folders teamFolders
    dataplex: lakes lakes.assets lakes.zones
    drive: drives teamdrives
    gkebackup: backupPlans
    privateca: caPools
    sqladmin: blueGreenDeployments
    storage: buckets.folders buckets.managedFolders
    workstations: workstationClusters workstationClusters.workstationConfigs`,
  'The hand-written kind of a project has these actions, and its delete is a loss.': `
    cloudresourcemanager: projects`,
  'It has only settings, names or credentials.': `
    accesscontextmanager: accessPolicies accessPolicies.accessLevels accessPolicies.authorizedOrgsDescs
      accessPolicies.servicePerimeters gcpUserAccessBindings
    agentregistry: bindings services skills skills.revisions
    aiplatform: agentAnomalyDetectionScopes deploymentResourcePools detectors endpoints evaluationMetrics
      evaluationSets evaluationSets.revisions extensions indexEndpoints modelMonitors notebookRuntimeTemplates
      onlineEvaluators ragCorpora.ragDataSchemas reasoningEngines.runtimeRevisions
      reasoningEngines.sandboxEnvironmentTemplates schedules semanticGovernancePolicies servingProfiles skills
      specialistPools
    alloydb: clusters.users endpoints
    analyticshub: dataExchanges dataExchanges.listings dataExchanges.queryTemplates subscriptions
    apigee: analytics.datastores apimServiceExtensions apiproducts apiproducts.attributes apiproducts.rateplans apis
      apis.revisions appgroups appgroups.apps appgroups.apps.keys datacollectors developers developers.apps
      developers.apps.attributes developers.apps.keys developers.attributes dnsZones endpointAttachments envgroups
      envgroups.attachments environments environments.archiveDeployments environments.flowhooks
      environments.keystores environments.keystores.aliases environments.references environments.securityActions
      environments.targetservers environments.traceConfig.overrides instances.attachments instances.natAddresses
      reports securityFeedback securityMonitoringConditions securityProfiles securityProfilesV2 sharedflows
      sharedflows.revisions sites.apicategories sites.apidocs spaces
    apigeeregistry: apis apis.deployments apis.versions
    apihub: apis apis.versions attributes curations dependencies deployments externalApis plugins plugins.instances
      runtimeProjectAttachments
    apikeys: keys
    appengine: applications.authorizedCertificates applications.domainMappings apps.authorizedCertificates
      apps.domainMappings apps.firewall.ingressRules
    artifactregistry: repositories.packages.tags repositories.rules
    backupdr: autoProtectionPolicies backupPlanAssociations backupPlans restoreTemplates restoreVerificationPlans
      restoreVerificationPlans.associations
    baremetalsolution: sshKeys
    bigquery: datasets.routines datasets.tables.rowAccessPolicies
    bigqueryconnection: connections
    bigquerydatapolicy: dataPolicies
    bigquerydatatransfer: transferConfigs
    bigqueryreservation: capacityCommitments reservationGroups reservations reservations.assignments
    bigtableadmin: instances.appProfiles instances.logicalViews instances.tables.authorizedViews
      instances.tables.schemaBundles
    billingbudgets: budgets
    binaryauthorization: attestors platforms.policies
    certificatemanager: certificateIssuanceConfigs certificateMaps certificateMaps.certificateMapEntries
      certificates dnsAuthorizations trustConfigs
    ces: apps.agents apps.deployments apps.evaluationDatasets apps.evaluationExpectations apps.evaluations
      apps.examples apps.guardrails apps.tools apps.toolsets apps.versions
    chronicle: instances.dataAccessLabels instances.dataAccessScopes instances.nativeDashboards instances.rules
      instances.watchlists
    cloudbuild: bitbucketServerConfigs connections connections.repositories githubEnterpriseConfigs triggers
      workerPools
    clouddeploy: customTargetTypes deliveryPipelines deliveryPipelines.automations deployPolicies targets
    cloudidentity: allowlistedDomains devices devices.deviceUsers groups groups.memberships inboundOidcSsoProfiles
      inboundSamlSsoProfiles inboundSamlSsoProfiles.idpCredentials inboundSsoAssignments policies
    cloudresourcemanager: boundaries capabilityConfigs liens tagBindings tagKeys tagValues
      tagValues.tagHolds
    cloudscheduler: jobs
    compute: addresses autoscalers backendBuckets backendServices compositeHealthChecks crossSiteNetworks
      crossSiteNetworks.wireGroups dhcpOptionsConfigs externalVpnGateways firewallPolicies firewalls forwardingRules
      futureReservations healthAggregationPolicies healthCheckServices healthChecks healthSources httpHealthChecks
      httpsHealthChecks instanceGroups instanceTemplates interconnectAttachmentGroups interconnectAttachments
      interconnectGroups interconnects licenses networkAttachments networkEdgeSecurityServices networkEndpointGroups
      networkPolicies networks nodeTemplates notificationEndpoints packetMirrorings publicAdvertisedPrefixes
      publicDelegatedPrefixes reservations resourcePolicies rolloutPlans routers routes
      securityPolicies serviceAttachments sslCertificates sslPolicies subnetworks targetGrpcProxies
      targetHttpProxies targetHttpsProxies targetInstances targetPools targetSslProxies targetTcpProxies
      targetVpnGateways urlMaps vmExtensionPolicies vpnGateways vpnTunnels firewallPolicies.rules
      firewallPolicies.associations networks.peerings routers.nats routers.interfaces routers.bgpPeers
    config: deploymentGroups
    connectors: connections connections.endUserAuthentications connections.eventSubscriptions customConnectors
      endpointAttachments managedZones
    contactcenterinsights: analysisRules assessmentRules authorizedViewSets authorizedViewSets.authorizedViews
      autoLabelingRules dashboards issueModels.issues phraseMatchers qaQuestionTags qaScorecards
      qaScorecards.revisions qaScorecards.revisions.qaQuestions views
    dataflow: configStoreSettings
    dataform: repositories.releaseConfigs repositories.workflowConfigs
    datafusion: instances.dnsPeerings
    datalabeling: annotationSpecSets instructions
    datamigration: connectionProfiles conversionWorkspaces conversionWorkspaces.mappingRules privateConnections
    dataplex: aspectTypes dataDomains dataDomains.bindings dataProducts dataProducts.dataAssets dataScans
      encryptionConfigs entryGroups.entryLinks entryLinkTypes entryTypes glossaries glossaries.categories
      glossaries.terms lakes.tasks metadataFeeds
    dataproc: autoscalingPolicies sessionTemplates workflowTemplates
    datastream: connectionProfiles privateConnections privateConnections.routes streams
    dialogflow: agent.entityTypes agent.environments agent.environments.users.sessions.contexts
      agent.environments.users.sessions.entityTypes agent.intents agent.sessions.contexts agent.sessions.entityTypes
      agent.versions agents.entityTypes agents.environments agents.environments.experiments
      agents.environments.sessions.entityTypes agents.flows agents.flows.pages agents.flows.transitionRouteGroups
      agents.flows.versions agents.generators agents.intents agents.playbooks agents.playbooks.examples
      agents.playbooks.versions agents.sessions.entityTypes agents.tools agents.tools.versions
      agents.transitionRouteGroups agents.webhooks companionAgents conversationProfiles generators securitySettings
      sipTrunks tools
    discoveryengine: cmekConfigs collections.dataStores.controls collections.dataStores.schemas
      collections.dataStores.servingConfigs collections.dataStores.siteSearchEngine.targetSites
      collections.engines.assistants collections.engines.assistants.agents.a2a.v1.tasks.pushNotificationConfigs
      collections.engines.controls collections.engines.servingConfigs dataStores.controls dataStores.schemas
      dataStores.servingConfigs dataStores.siteSearchEngine.targetSites sampleQuerySets
    dlp: connections contentPolicies deidentifyTemplates discoveryConfigs inspectTemplates jobTriggers
    dns: managedZones managedZones.rrsets outboundEndpoints policies responsePolicies responsePolicies.rules
    documentai: schemas schemas.schemaVersions
    drive: files.children files.parents files.permissions files.properties
    edgecontainer: vpnConnections
    essentialcontacts: contacts
    eventarc: channelConnections channels enrollments googleApiSources messageBuses pipelines triggers
    firebase: androidApps.sha
    firebaseapphosting: backends.domains
    firebasedataconnect: services services.connectors services.postgrest services.schemas
    firebasehosting: sites.channels sites.customDomains sites.domains sites.versions
    firestore: databases.backupSchedules databases.userCreds
    gkebackup: backupChannels restoreChannels restorePlans
    gkehub: features fleets memberships memberships.bindings memberships.features memberships.rbacrolebindings
      rolloutSequences scopes scopes.namespaces scopes.rbacrolebindings
    gkemulticloud: attachedClusters azureClients
    healthcare: datasets.consentStores.attributeDefinitions
    iam: accessPolicies oauthClients oauthClients.credentials policies.denypolicies policyBindings
      principalAccessBoundaryPolicies roles serviceAccounts serviceAccounts.keys workforcePools
      workforcePools.providers workforcePools.providers.keys workforcePools.providers.scimTenants
      workforcePools.providers.scimTenants.tokens workloadIdentityPools workloadIdentityPools.namespaces
      workloadIdentityPools.namespaces.managedIdentities workloadIdentityPools.providers
      workloadIdentityPools.providers.keys
    iap: brands.identityAwareProxyClients iap_tunnel.destGroups
    identitytoolkit: defaultSupportedIdpConfigs inboundSamlConfigs oauthIdpConfigs
      tenants.defaultSupportedIdpConfigs tenants.inboundSamlConfigs tenants.oauthIdpConfigs
    ids: endpoints
    logging: buckets.links buckets.views exclusions logScopes savedQueries sinks
    managedidentities: peerings
    managedkafka: clusters.acls connectClusters.connectors schemaRegistries.config schemaRegistries.contexts.config
      schemaRegistries.contexts.mode schemaRegistries.mode
    memorystore: instances.tokenAuthUsers instances.tokenAuthUsers.authTokens
    metastore: federations
    migrationcenter: discoveryClients groups preferenceSets reportConfigs sources
    modelarmor: templates
    monitoring: alertPolicies dashboards groups notificationChannels services services.serviceLevelObjectives
      uptimeCheckConfigs
    netapp: activeDirectories backupPolicies hostGroups kmsConfigs storagePools.ontap volumes.quotaRules
      volumes.replications
    networkconnectivity: automatedDnsRecords hubs internalRanges multicloudDataTransferConfigs
      multicloudDataTransferConfigs.destinations policyBasedRoutes pscAuthorizationPolicies regionalEndpoints
      serviceClasses serviceConnectionMaps serviceConnectionPolicies serviceConnectionTokens spokes
      spokes.gatewayAdvertisedRoutes transports
    networkmanagement: connectivityTests networkMonitoringProviders vpcFlowLogsConfigs
    networksecurity: addressGroups authorizationPolicies authzPolicies backendAuthenticationConfigs
      clientTlsPolicies dnsThreatDetectors firewallEndpointAssociations firewallEndpoints gatewaySecurityPolicies
      gatewaySecurityPolicies.rules interceptDeploymentGroups interceptDeployments
      interceptEndpointGroupAssociations interceptEndpointGroups mirroringDeploymentGroups mirroringDeployments
      mirroringEndpointGroupAssociations mirroringEndpointGroups rateLimitPolicies sacAttachments sacRealms
      securityProfileGroups securityProfiles serverTlsPolicies tlsInspectionPolicies urlLists
    networkservices: agentConnectivityTemplates agentGateways authzExtensions cdnEdgeExtensions endpointPolicies
      expressLinks extensionBindings gateways grpcRoutes httpRoutes lbEdgeExtensions lbRouteExtensions
      lbTcpExtensions lbTrafficExtensions meshes multicastConsumerAssociations multicastGroupConsumerActivations
      producerExtensions serviceBindings serviceLbPolicies tcpRoutes telemetryPolicies tlsRoutes wasmPlugins
      wasmPlugins.versions
    notebooks: environments schedules
    oracledatabase: databaseConnections goldengateConnectionAssignments goldengateConnections odbNetworks
      odbNetworks.odbDnsZones odbNetworks.odbSubnets
    orgpolicy: customConstraints policies
    osconfig: guestPolicies osPolicyAssignments patchDeployments policyOrchestrators
    privateca: certificateTemplates
    privilegedaccessmanager: entitlements
    pubsub: schemas
    pubsublite: admin.reservations
    redis: aclPolicies clusters.tokenAuthUsers clusters.tokenAuthUsers.authTokens
    run: domainmappings
    securesourcemanager: repositories.branchRules repositories.hooks
    securitycenter: bigQueryExports eventThreatDetectionSettings.customModules muteConfigs notificationConfigs
      resourceValueConfigs securityHealthAnalyticsSettings.customModules
    securityposture: postureDeployments postures
    servicedirectory: namespaces namespaces.services namespaces.services.endpoints
    servicenetworking: services.networks.peeredDnsDomains
    serviceusage: services.consumerQuotaMetrics.limits.adminOverrides
      services.consumerQuotaMetrics.limits.consumerOverrides
    siteVerification: webResource
    spanner: instanceConfigs instances.databases.backupSchedules instances.instancePartitions
    sqladmin: instances.sslCerts instances.users instances.drReplicas
    storage: buckets.acl buckets.defaultObjectAcl buckets.notificationConfigs buckets.objects.acl hmacKeys
    storagetransfer: agentPools transferJobs
    transcoder: jobTemplates
    vmwareengine: networkPeerings networkPolicies networkPolicies.externalAccessRules
      privateClouds.externalAddresses privateClouds.loggingServers privateClouds.managementDnsZoneBindings
      privateConnections vmwareEngineNetworks
    vpcaccess: connectors
    workloadmanager: evaluations`,
};
