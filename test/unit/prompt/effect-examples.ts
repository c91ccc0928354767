import type { ClusterObjectType } from '../../../src/prompt/cluster/cluster-command-line.ts';

/**
 * A command line, and the evidence of its effect. Setup lines can precede the command. If there is a second
 * command line, it reads the effect back. Otherwise, the effect is the command's own output.
 */
export type Example = readonly [
  lines: string | readonly string[],
  shows: RegExp,
  readBack?: string | undefined,
  exitCode?: number,
];

export type Examples = Readonly<Record<string, Example>>;

const properties = (object: string): Examples => ({
  prop: [`cluster ${object} /prop Description=Spare`, /Description +Spare/, `cluster ${object} /prop`],
  priv: [`cluster ${object} /priv Rack=Left`, /Rack +Left/, `cluster ${object} /priv`],
  useDefault: [
    [`cluster ${object} /prop Description=Spare`, `cluster ${object} /prop:Description /usedefault`],
    /Description$/m,
    `cluster ${object} /prop`,
  ],
});

const CHANGE = 'cluster /changepass:N3w-pass!,Str0ng!pass';
const HAS_NEW_PASSWORD = 'cluster /changepass:An0ther-pass!,N3w-pass! /test /force';
const EVICT = ['cluster node NODE2 /stop', 'cluster node NODE2 /evict'];
const CREATE = 'cluster NEW /create /ipaddr:10.1.0.50 /user:CORP\\clussvc /pass:Str0ng!pass';
const created: Example = [CREATE, /Address +10\.1\.0\.50/, 'cluster res /priv'];

const cluster: Examples = {
  ...properties(''),
  create: created,
  ipAddr: created,
  user: created,
  pass: created,
  node: [`${CREATE} /node:NODE2`, /NODE2 +1 Up/, 'cluster NEW node'],
  min: [`${CREATE} /min`, /Local Quorum/, 'cluster /quorum'],
  addNodes: [[...EVICT, 'cluster /add:NODE2 /pass:Str0ng!pass'], /NODE2 +\d Up/, 'cluster node'],
  rename: ['cluster /rename:POST', /POST/, 'cluster /version'],
  changePass: [CHANGE, /test confirmed/, HAS_NEW_PASSWORD],
  quiet: [`${CHANGE} /quiet`, /password\.\.\.\nThe password has been changed/],
  skipDc: [['net user clussvc N3w-pass! /domain', 'cluster /changepass:N3w-pass! /skipdc'], /CORP: Skipped/],
  force: [['cluster node NODE2 /stop', `${CHANGE} /force`], /test confirmed/, HAS_NEW_PASSWORD],
  test: [`${CHANGE} /test`, /No changes were made/],
  version: ['cluster /version', /Build 3790/],
  quorum: [
    [
      'cluster res Votes /create /group:"Cluster Group" /type:"Majority Node Set" /online /wait',
      'cluster /quorum:Votes',
    ],
    /Votes/,
    'cluster /quorum',
  ],
  path: ['cluster /quorum /path:Q:\\Votes', /Q:\\Votes/, 'cluster /quorum'],
  maxLogSize: ['cluster /quorum /maxlogsize:8192', /8388608/, 'cluster /quorum'],
  list: ['cluster /list', /MAILCLUS/],
  listNetPri: ['cluster /listnetpri', /Private/],
  setNetPri: [
    ['cluster /setnetpri:Private,Public', 'cluster /setnetpri:Public,Private'],
    /Public\nPrivate/,
    'cluster /listnetpri',
  ],
  setFailureActions: ['cluster /setfailureactions', /default recovery actions/],
};

const nodeState = (lines: Example[0], state: string): Example => [
  lines,
  new RegExp(`NODE2 +2 ${state}`),
  'cluster node',
];

const node: Examples = {
  ...properties('node NODE2'),
  status: ['cluster node /status', /NODE2 +2 Up/],
  pause: nodeState('cluster node NODE2 /pause', 'Paused'),
  resume: nodeState(['cluster node NODE2 /pause', 'cluster node NODE2 /resume'], 'Up'),
  stop: nodeState('cluster node NODE2 /stop', 'Down'),
  start: nodeState(['cluster node NODE2 /stop', 'cluster node NODE2 /start'], 'Up'),
  evict: [EVICT, /5042/, 'cluster node NODE2'],
  forceCleanup: [
    ['cluster node NODE2 /stop', 'net stop clussvc', 'cluster node NODE2 /force'],
    /System error/,
    'cluster node NODE2 /start /wait',
  ],
  listInterfaces: ['cluster node NODE2 /listint', /NODE2 +Public/],
  wait: [['cluster node NODE2 /stop', 'cluster node NODE2 /start /wait:1'], /error 997/, undefined, 997],
};

const group: Examples = {
  ...properties('group EVS1'),
  status: ['cluster group /status', /EVS1 +NODE1/],
  node: ['cluster group /node:NODE2', /-$/],
  create: ['cluster group Files /create', /Files/, 'cluster group'],
  delete: [['cluster group Files /create', 'cluster group Files /delete'], /5013/, 'cluster group Files'],
  rename: ['cluster group EVS1 /rename:Mail', /Mail +NODE1/, 'cluster group'],
  moveTo: ['cluster group EVS1 /moveto:NODE2', /EVS1 +NODE2 +Online/, 'cluster group'],
  online: [
    ['cluster res "SA (EVS1)" /offline', 'cluster group EVS1 /online:NODE2'],
    /EVS1 +NODE2 +Online/,
    'cluster group',
  ],
  offline: ['cluster group EVS1 /offline', /EVS1 +NODE1 +Offline/, 'cluster group'],
  listOwners: ['cluster group EVS1 /listowners', /preferred owners/],
  setOwners: ['cluster group EVS1 /setowners:NODE2', /NODE2/, 'cluster group EVS1 /listowners'],
  wait: ['cluster group EVS1 /offline /wait:1', /NODE1 +Pending/, undefined, 997],
};

const APP = 'cluster res App';
const NEW_APP = `${APP} /create /group:EVS1 /type:"Generic Application"`;
const newApp: Example = [NEW_APP, /App +EVS1/, 'cluster res'];

/** Returns the examples of the options that add, remove and list the items of a resource. */
function listOptions(names: readonly [add: string, remove: string, list: string], item: string): Examples {
  const [add, remove, list] = names;
  const read = `${APP} /${list}`;
  const added = [NEW_APP, `${APP} /${add}:"${item}"`];
  const shows = new RegExp(item.replaceAll('\\', '\\\\'), 'i');
  return {
    [add]: [added, shows, read],
    [remove]: [[...added, `${APP} /${remove}:"${item}"`], /-$/, read],
    [list]: [[...added, read], shows],
  };
}

const crypto = listOptions(['addCryptoCheck', 'removeCryptoCheck', 'cryptoCheck'], '1\\Provider\\Key');

const resource: Examples = {
  ...properties('res "Disk S:"'),
  ...listOptions(['addDep', 'removeDep', 'listDep'], 'Disk S:'),
  removeDep: [
    [
      NEW_APP,
      `${APP} /adddep:"Disk S:"`,
      'cluster res "Disk S:" /offline /wait',
      `${APP} /removedep:"Disk S:"`,
    ],
    /-$/,
    `${APP} /listdep`,
  ],
  ...listOptions(['addCheck', 'removeCheck', 'check'], 'Software\\Classes'),
  ...Object.fromEntries(Object.entries(crypto).map(([id, example]) => [id.replace('Check', ''), example])),
  status: ['cluster res /status', /Disk S: +EVS1/],
  node: ['cluster res /node:NODE2', /-$/],
  create: newApp,
  group: newApp,
  type: [NEW_APP, /Type +Generic Application/, `${APP} /prop`],
  separate: [`${NEW_APP} /separate`, /SeparateMonitor +1/, `${APP} /prop`],
  delete: [[NEW_APP, `${APP} /delete`], /5007/, APP],
  rename: [[NEW_APP, `${APP} /rename:Till`], /Till +EVS1/, 'cluster res'],
  removeOwner: [[NEW_APP, `${APP} /removeowner:NODE2`], /NODE1$/, `${APP} /listowners`],
  addOwner: [[NEW_APP, `${APP} /removeowner:NODE2`, `${APP} /addowner:NODE2`], /NODE2/, `${APP} /listowners`],
  listOwners: ['cluster res "Disk S:" /listowners', /NODE2/],
  moveTo: [[NEW_APP, `${APP} /moveto:"Cluster Group"`], /App +Cluster Group/, APP],
  fail: [
    ['cluster res "IP (EVS1)" /prop RestartAction=0', 'cluster res "IP (EVS1)" /fail'],
    /Failed/,
    'cluster res',
  ],
  online: [['cluster res MSDTC /offline', 'cluster res MSDTC /online'], /Online/, 'cluster res MSDTC'],
  offline: ['cluster res MSDTC /offline', /Offline/, 'cluster res MSDTC'],
  maint: ['cluster res "Disk S:" /maint:on', /Maintenance/, 'cluster res'],
  wait: ['cluster res "SA (EVS1)" /offline /wait:1', /Offline Pending$/, undefined, 997],
};

const NEW_TYPE = 'cluster restype Tape /create /dll:tape.dll';

const resourceType: Examples = {
  ...properties('restype "File Share"'),
  list: ['cluster restype /list', /File Share/],
  listOwners: ['cluster restype "File Share" /listowners', /NODE2/],
  create: [NEW_TYPE, /Tape/, 'cluster restype'],
  dll: [NEW_TYPE, /tape\.dll/, 'cluster restype /prop'],
  isAlive: [`${NEW_TYPE} /isalive:9000`, /IsAlivePollInterval +9000/, 'cluster restype Tape /prop'],
  looksAlive: [`${NEW_TYPE} /looksalive:900`, /LooksAlivePollInterval +900/, 'cluster restype Tape /prop'],
  delete: [[NEW_TYPE, 'cluster restype Tape /delete'], /5078/, 'cluster restype Tape'],
};

export const clusterExamples: Readonly<Record<ClusterObjectType, Examples>> = {
  cluster,
  node,
  group,
  resource,
  resourceType,
  network: {
    ...properties('network Public'),
    status: ['cluster network /status', /Public +Up/],
    rename: ['cluster network Public /rename:Office', /Office/, 'cluster network'],
    listInterfaces: ['cluster network Public /listint', /NODE2 +Public/],
  },
  netInterface: {
    ...properties('netint NODE1 Public'),
    status: ['cluster netint /status', /NODE2 +Public/],
    node: ['cluster netint /node:NODE2', /^(?!.*NODE1).*NODE2/s],
    network: ['cluster netint /network:Public', /^(?!.*Private).*Public/s],
  },
};

export const nlbExamples: Examples = {
  query: ['nlb query', /H2 +converged/],
  params: ['nlb params', /HostPriority += 1/],
  display: ['nlb display', /HostPriority.*H2 +converged/s],
  reload: ['nlb reload', /In this simulation, changes apply without a reload/],
  queryport: ['nlb queryport 80', /enabled/],
  ip2mac: ['nlb ip2mac 10.1.0.210', /02-bf-0a-01-00-d2/],
  start: [['nlb stop', 'nlb start'], /H1 +converged/, 'nlb query'],
  stop: ['nlb stop', /H1 +stopped/, 'nlb query'],
  drainstop: ['nlb drainstop', /H1 +(draining|stopped)/, 'nlb query'],
  suspend: ['nlb suspend', /H1 +suspended/, 'nlb query'],
  resume: [['nlb suspend', 'nlb resume'], /H1 +stopped/, 'nlb query'],
  enable: [['nlb disable 80', 'nlb enable 80'], /enabled/, 'nlb queryport 80'],
  disable: ['nlb disable 80', /disabled/, 'nlb queryport 80'],
  drain: ['nlb drain 80', /draining|disabled/, 'nlb queryport 80'],
};

const OLD = 'CN=OLD,CN=Computers,DC=corp,DC=example';
const EVS1 = 'CN=EVS1,CN=Computers,DC=corp,DC=example';
const AMY = 'CN=amy,CN=Users,DC=corp,DC=example';
const ADMINS = '"CN=Domain Admins,CN=Users,DC=corp,DC=example"';
const NEW_USER = `dsadd user ${AMY} -pwd Str0ng!pass`;
const ADD_MEMBER = `dsmod group ${ADMINS} -addmbr ${AMY}`;
const MEMBERS = `dsget group ${ADMINS} -members`;

const userSwitches = (tool: string, toLines: (option: string) => Example[0]): Examples => ({
  [`${tool} user -display`]: [toLines('-display "Amy Lee"'), /Amy Lee/, 'net user amy /domain'],
  [`${tool} user -mustchpwd`]: [toLines('-mustchpwd yes'), /next logon/i, 'net user amy /domain'],
  [`${tool} user -pwdneverexpires`]: [
    toLines('-pwdneverexpires yes'),
    /Password expires +Never/,
    'net user amy /domain',
  ],
});

const querySwitches = (type: string, name: string): Examples => ({
  [`dsquery ${type} -name`]: [`dsquery ${type} -name "${name}"`, /^"[^\n]+"$/],
  [`dsquery ${type} -o`]: [`dsquery ${type} -o rdn`, new RegExp(`"${name}"`)],
});

/** The examples of the directory service tools, keyed by tool, object type and switch. */
export const dsExamples: Examples = {
  'dsadd computer': [`dsadd computer ${OLD}`, /CN=OLD/, 'dsquery computer'],
  'dsadd user -pwd': [NEW_USER, /CN=amy/, 'dsquery user'],
  ...userSwitches('dsadd', (option) => `${NEW_USER} ${option}`),
  ...userSwitches('dsmod', (option) => [NEW_USER, `dsmod user ${AMY} ${option}`]),
  'dsmod user -pwd': [
    'dsmod user CN=clussvc,CN=Users,DC=corp,DC=example -pwd N3w-pass!',
    /test confirmed/,
    'cluster /changepass:N3w-pass! /skipdc /test',
  ],
  'dsmod user -disabled': [[NEW_USER, `dsmod user ${AMY} -disabled yes`], /amy/, 'dsquery user -disabled'],
  'dsmod computer -disabled': [`dsmod computer ${EVS1} -disabled yes`, /EVS1/, 'dsquery computer -disabled'],
  'dsmod computer -reset': [`dsmod computer ${EVS1} -reset`, /StatusKerberos +[1-9]/, 'cluster res /priv'],
  'dsmod group -addmbr': [[NEW_USER, ADD_MEMBER], /amy/, MEMBERS],
  'dsmod group -rmmbr': [
    [NEW_USER, ADD_MEMBER, `dsmod group ${ADMINS} -rmmbr ${AMY}`],
    /^(?!.*amy)/s,
    MEMBERS,
  ],
  'dsget group -members': [MEMBERS, /CN=Administrator/],
  ...querySwitches('computer', 'NODE1'),
  ...querySwitches('user', 'clussvc'),
  ...querySwitches('group', 'Domain Admins'),
  'dsquery computer -disabled': ['dsquery computer -disabled', /^$/],
  'dsquery user -disabled': ['dsquery user -disabled', /^$/],
  'dsrm -noprompt': [`dsrm ${EVS1} -noprompt`, /^$/, 'dsquery computer -name EVS1'],
};
