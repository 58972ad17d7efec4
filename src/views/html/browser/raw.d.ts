/** A file's text. Vite does this for the tests, and `scripts/build/raw-imports.ts` for the build. */
declare module '*?raw' {
  const text: string;
  export = text;
}
