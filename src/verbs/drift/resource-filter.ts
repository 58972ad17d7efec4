// The report filter of one resource. It knows the resource's texts, so it also finds them in a sentence or a path.

import { hintText } from '../../core/command-hints.ts';
import { type Diagnostic, scrubbed } from '../../core/diagnostics.ts';
import { type ReportFilter, reportFilter, UNFILTERED } from '../../core/secrets/report-filter.ts';
import type { PresentObservation } from '../../core/steps/action-spec.ts';
import { textsIn } from '../../core/value-paths.ts';
import { lazily } from '../../core/values/value.ts';
import type { CheckRequest } from './request.ts';
import type { DriftSubject } from './resources-to-check.ts';

export function filterOf(
  { catalogues, hidesFreeText }: CheckRequest,
  { declaration, desired }: DriftSubject,
  live: PresentObservation | null,
): ReportFilter {
  if (!hidesFreeText) return UNFILTERED;
  const { provider = '', resourceType = null } = declaration?.action ?? {};
  const catalogue = catalogues.get(provider);
  const filter = reportFilter(catalogue, resourceType, desired);
  // A sentence or a path may quote a value that the entry lacks. Most resources have neither.
  const informed = lazily(() => {
    filter.value(desired);
    if (live && catalogue) filter.value(catalogue.uses.liveValues(live, 'before'));
    return filter;
  });
  // A failure may quote the cloud's own message, which is in no settable field.
  const messages = lazily(() => textsIn(live?.resource ?? null).filter((text) => /\s/.test(text)));
  const sentence = (text: string) => {
    filter.value(
      messages().filter((message) => text.includes(message)),
      'message',
    );
    return informed().sentence(text);
  };
  return {
    ...filter,
    sentence,
    path: (path) => (/^[\w.]*$/.test(path) ? path : informed().path(path)),
  };
}

/** The remark without hidden texts. A hint that quotes one is dropped, because it can't be followed without it. */
export function shownRemark(remark: Diagnostic, { sentence }: ReportFilter): Diagnostic {
  const shown = scrubbed(remark, sentence);
  return hintText(shown.hint ?? '') === hintText(remark.hint ?? '') ? shown : { ...shown, hint: null };
}
