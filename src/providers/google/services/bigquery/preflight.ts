import { EVERY_WRITE, type PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  methods: [
    [/^bigquery\.datasets\.setIamPolicy$/, 'bigquery.datasets.update'],
    [/^bigquery\.transferConfigs\..*/, 'bigquery.transfers.update'],
    [/^bigquery\.datasets\.undelete$/, 'bigquery.datasets.create'],
  ],
  alsoNeeded: {
    'bigquery.datasets.tables.rowAccessPolicies': [
      { permission: 'bigquery.rowAccessPolicies.setIamPolicy', on: EVERY_WRITE },
    ],
  },
  creatorMayGet: { 'bigquery.datasets': 'roles/bigquery.dataOwner' },
};
