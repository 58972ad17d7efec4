import { describe, expect, it } from 'vitest';
import {
  answer,
  api,
  eventarcAgent,
  explains,
  networkingAgent,
  noTopics,
  project,
} from '../../support/propagation-delays.ts';

const disabled = answer('run', 403, 'Cloud Run Admin API has not been used in project 77 before or it is disabled.');
const noAgent = (domain: string) =>
  answer('cloudresourcemanager', 400, `Service account service-77@${domain}.iam.gserviceaccount.com does not exist.`);

describe('a refusal is waited out', () => {
  it.each([
    ['the new API run.googleapis.com', disabled, [api('run')]],
    ['the service agent of eventarc', eventarcAgent, [api('eventarc')]],
    ['the service agent of servicenetworking', networkingAgent, [api('servicenetworking')]],
    ['the service agent of pubsub', noAgent('gcp-sa-pubsub'), [api('pubsub')]],
    ['the service agent of run', noAgent('serverless-robot-prod'), [api('run')]],
  ] as const)('for %s', (words, refused, made) => {
    expect(explains(refused, made)).toContain(words);
  });
});

describe('a refusal is final', () => {
  it.each([
    ['another API is new', disabled, [project, api('iam')]],
    ['the API is new in another project', disabled, [api('run', 'acme-logs')]],
    ['the caller lacks a permission on a new API', noTopics, [api('pubsub')]],
    ['the agent is misspelt', noAgent('gcp-sa-pubsbu'), [project, api('pubsub')]],
  ] as const)('where %s', (_, refused, made) => {
    expect(explains(refused, made)).toBeNull();
  });
});
