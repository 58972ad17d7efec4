// The process that relay.ts starts in place of the built program.
const { connect } = require('node:net');

module.exports = (socket) => {
  const chunks = [];
  connect(socket)
    .end(JSON.stringify({ argv: process.argv.slice(2), cwd: process.cwd(), env: process.env }))
    .on('data', (chunk) => chunks.push(chunk))
    .on('end', () => {
      const { code, stdout, stderr } = JSON.parse(Buffer.concat(chunks).toString());
      process.stderr.write(stderr);
      process.stdout.write(stdout);
      process.exitCode = code;
    });
};
