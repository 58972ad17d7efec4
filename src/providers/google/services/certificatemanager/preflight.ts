import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  collections: {
    'certificatemanager.certificateIssuanceConfigs': 'certificatemanager.certissuanceconfigs',
    'certificatemanager.certificateMapEntries': 'certificatemanager.certmapentries',
    'certificatemanager.certificateMaps': 'certificatemanager.certmaps',
    'certificatemanager.certificates': 'certificatemanager.certs',
  },
};
