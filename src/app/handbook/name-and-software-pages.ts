/** The pages on name resolution and on other software that runs on the nodes, in reading order. */
export const nameAndSoftwarePages = [
  // Facts about DNS, WINS and addresses: I-3, I-4, I-15, I-21 to I-25, I-27, I-32, I-39 to I-42
  {
    id: 'dns-and-wins',
    room: 'staleRecord',
    drawn: ['staleRecord'],
    see: ['name-and-address', 'service-account', 'computer-objects', 'host-headers'],
  },
  // Facts about host headers and SSL: I-45, I-46, I-48, J-36, J-38, F2-41, F2-42
  {
    id: 'host-headers',
    room: 'hostHeader',
    drawn: ['metabase'],
    see: ['front-end', 'evs-settings', 'web-access-fails', 'nlb-switches'],
  },
  // Facts about other software: K-1 to K-5, K-18, K-19, K-21, K-36, K-43, K-47, K-48, F2-31, F2-64
  {
    id: 'node-software',
    room: 'filterDriver',
    drawn: ['filterDriver'],
    see: ['memory-fragmentation', 'node-does-not-join', 'evs-settings', 'database-repair'],
  },
] as const;
