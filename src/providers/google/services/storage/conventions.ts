import type { Conventions } from '../../tables/conventions.ts';

const BUCKETS = '//storage.googleapis.com/projects/_/buckets/';

export const conventions: Conventions = {
  selfLink: /^https:\/\/\w+\.googleapis\.com\/storage\/\w+\//,
  fullName: (written) =>
    written.replace(/^gs:\/\/|^\/\/storage\.googleapis\.com\/(?:b\/|buckets\/|(?=[^/]+$))/, BUCKETS),
  shortPaths: { full: BUCKETS, path: 'b/' },
  policyWrites: /^storage\/\w+\/b\/.+\/iam$/,
};
