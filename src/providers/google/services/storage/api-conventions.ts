import type { Conventions } from '../../tables/conventions.ts';

const BUCKETS = '//storage.googleapis.com/projects/_/buckets/';

export const conventions: Conventions = {
  otherNames: [
    [/^b\/([^/]+)$/, 'storage.googleapis.com/$1', '$1.storage.googleapis.com', 'storage.cloud.google.com/$1'],
  ],
  selfLink: /^https:\/\/\w+\.googleapis\.com\/storage\/\w+\//,
  fullName: (written) =>
    written.replace(/^gs:\/\/|^\/\/storage\.googleapis\.com\/(?:b\/|buckets\/|(?=[^/]+$))/, BUCKETS),
  shortPaths: { full: BUCKETS, path: 'b/' },
  defaultGrants: {
    pattern: /^roles\/storage\.legacy\w+(Owner project(Owner|Editor)|Reader projectViewer):/,
    projectRead: (name) => ({
      service: 'storage.googleapis.com',
      method: 'GET',
      path: `storage/v1/b/${name.split('/')[1]}`,
    }),
  },
  policyWrites: /^storage\/\w+\/b\/.+\/iam$/,
  narrowPolicySetter: 'storage.objects.setIamPolicy',
};
