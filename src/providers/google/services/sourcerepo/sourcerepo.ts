import { isJsonObject, mapMembers, objectOf } from '../../../../core/values/value.ts';
import { type Completion, refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('sourcerepo', { product: 'Cloud Source' });

/** Each entry has to repeat its key as `topic`. */
const withTopics: Completion = (request) => {
  const body = objectOf(request.body);
  const repo = objectOf(body['repo']);
  if (!isJsonObject(repo['pubsubConfigs'])) return request;
  const pubsubConfigs = mapMembers(repo['pubsubConfigs'], (config, topic) => ({ topic, ...objectOf(config) }));
  return { ...request, body: { ...body, repo: { ...repo, pubsubConfigs } } };
};

export const refinement = refine('sourcerepo.repos', {
  create: { setsLater: () => ['pubsubConfigs'] },
  requests: {
    additions: { pubsubConfigs: null },
    complete: { update: withTopics },
  },
  deletion: { holdsData: true },
  fields: { 'url size': { outputOnly: true } },
});
