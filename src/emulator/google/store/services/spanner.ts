import { isList, type Json, type JsonObject, nonEmpty } from '../../../json.ts';
import type { Habits } from '../request.ts';
import { callMethod, read } from '../resources.ts';

const listed = (statements: Json | undefined) => (isList(statements) ? statements : []);
const schemaOf = (database: JsonObject) => listed(database['extraStatements']);

/** The statements are not run. A database's schema is the list of those that it was sent. */
export const DATABASES: Habits = {
  setters: {
    ddl: (database, { body }) => ({ extraStatements: [...schemaOf(database), ...listed(body['statements'])] }),
  },
  methods: {
    ddl: (request) =>
      request.method === 'GET' ? { statements: nonEmpty(schemaOf(read(request))) } : callMethod(request, 'ddl'),
  },
};
