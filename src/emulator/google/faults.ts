import type { Fault, FaultAction } from './options.ts';
import type { Answer, HttpRequest } from './wire/http.ts';

/** An injected fault, with its count of matching requests. */
export interface ArmedFault {
  readonly fault: Fault;
  readonly path: RegExp;
  seen: number;
}

export function arm(fault: Fault): ArmedFault {
  return { fault, path: new RegExp(fault.path ?? ''), seen: 0 };
}

/** Counts the request against each fault that matches it, and returns the actions that are due. */
export function dueActions(faults: readonly ArmedFault[], request: HttpRequest): readonly FaultAction[] {
  return faults.flatMap((armed) => {
    const { method = request.method, nth, times, action } = armed.fault;
    if (method.toUpperCase() !== request.method || !armed.path.test(request.url)) return [];
    armed.seen += 1;
    const first = nth ?? 1;
    const count = times ?? (nth === undefined ? Number.POSITIVE_INFINITY : 1);
    return armed.seen >= first && armed.seen < first + count ? [action] : [];
  });
}

export function cannedAnswer({ status, body, headers = {} }: Extract<FaultAction, { kind: 'respond' }>): Answer {
  if (typeof body === 'string') return { status, contentType: 'text/html', body, headers };
  return { status, contentType: 'application/json', body: body === undefined ? '' : JSON.stringify(body), headers };
}
