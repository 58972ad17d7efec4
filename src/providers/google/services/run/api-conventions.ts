import { objectOf, textAt } from '../../../../core/values/value.ts';
import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = {
  keepsNames: true,
  generatedLabels:
    /^(cloud\.googleapis\.com\/location|(serving|client)\.knative\.dev\/(creator|lastModifier|nonce)|run\.googleapis\.com\/(operation-id|urls|ingress-status|startupProbeType|lastUpdatedTime|client-(name|version)))$/,
  address: /https:\/\/[\w.-]+\.run\.app/,
  isRollingOut: ({ terminalCondition }) =>
    /^CONDITION_(PENDING|RECONCILING)$/.test(textAt(objectOf(terminalCondition), 'state')),
};
