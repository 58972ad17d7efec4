import { describeService, lettersAnd, PAGE_SIZE } from '../../generic/model/service-rules.ts';

export const service = describeService('secretmanager', {
  product: 'Secret Manager',
  idForms: { secrets: lettersAnd('-_', 255) },
  wholeLists: { version: 'v1', page: PAGE_SIZE, kinds: ['secrets'] },
  referredTo: {
    byText: [
      [/^(projects\/.+\/secrets\/[^/]+)(?:\/versions\/.+)?/, '$1'],
      [/^projects\/\d+\/(secrets\/[^/]+).*/, 'projects/{project}/$1'],
    ],
  },
});
