import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = {
  nameForms: { main: 'regions/*/', other: 'locations/*/', collections: ['autoscalingPolicies', 'workflowTemplates'] },
};
