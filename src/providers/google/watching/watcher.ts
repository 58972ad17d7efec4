import type { Watcher } from '../../watcher-port.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { LOG_READER_ROLE } from '../services/logging/activity-log.ts';

/**
 * Its code is loaded only when it is asked. The searches for grants go on with the `latest` reads, so that a run reads
 * each policy once.
 */
export function googleWatcher(open: () => Reads, latest: () => Reads): Watcher {
  return {
    historyRole: LOG_READER_ROLE,
    findAuthors: async (questions, onAnswer) => (await import('./authors.ts')).findAuthors(questions, open, onAnswer),
    findUnmanaged: async (place, query) => (await import('./search-scopes.ts')).findUnmanaged(place, query, open()),
    trySearch: async (around) => (await import('./search-scopes.ts')).trySearch(around, open()),
    findGrants: async (query) => (await import('./uncovered-grants.ts')).findUncoveredGrants(query, latest()),
    findReach: async (resource, home) => (await import('./reach.ts')).findReach(resource, home, latest()),
  };
}
