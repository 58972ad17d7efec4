import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('firebase', { product: 'Firebase' });

const UPDATE = ['firebase.projects.update'];

export const refinement = refine('firebase.projects', {
  noun: 'Firebase project',
  permissions: { create: UPDATE, update: UPDATE, delete: [], read: ['firebase.projects.get'] },
  coversMethods: { addFirebase: 'google.firebase.projects' },
  create: {
    setUp: { path: 'projects/*:addFirebase', operation: true },
    note: 'The create adds Firebase to an existing project. Nobody can remove it, except by deleting the project. Name this step in the `depends_on` of Hosting sites and other Firebase products.',
  },
});
