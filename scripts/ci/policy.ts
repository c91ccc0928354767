import type { SelectionPolicy } from './select-tests.ts';

/** One browser test file for each main mode, a wizard and the layout. */
const JOURNEYS = [
  'e2e/incident-report',
  'e2e/wizards-cluster',
  'e2e/room-layout',
  'e2e/classroom',
  'e2e/records',
  'e2e/teams',
  'e2e/year',
  'e2e/exam',
  'e2e/hosted-exam',
  'e2e/lms',
  'e2e/sandbox-lab',
  'e2e/released-profile',
];

const EARLIER_SAVES = ['released/{migrations,saves,user-data,scorm}', 'released/upgrade'];
const SCORING = [
  'levels/{verdicts,reviewed-runs,written-plan,*findings}',
  'properties/{*-laws,harmless-extras,debrief,statements}',
  'modes/wrap-up',
];
const SERVER = ['unit/server/*', 'unit/classroom/*', 'properties/course-records', 'server/*'];

export const SELECTION_POLICY: SelectionPolicy = {
  budgetSeconds: 400,
  rotationSeconds: 60,
  required: [
    'scenarios/scenarios',
    'levels/reference-runs',
    'released/{latest-release,interfaces}',
    'modes/same-points',
    'e2e/package',
    ...JOURNEYS,
  ],
  // Stored data and grades come first, and a folder precedes its parent.
  byFolder: {
    'src/server/{store,backup,archive}': ['released/{course-archive,earlier-*}', 'server/*'],
    'src/{released,domain/engine}': [...EARLIER_SAVES, 'released/*', 'e2e/{upgrade,offline,rules-change}'],
    'src/session/*save*': ['levels/save-mutations', 'unit/session/resume', ...EARLIER_SAVES],
    'src/app/platform/{store,progress}': [
      'released/{user-data,scorm}',
      'e2e/{bad-storage,disk-copy,study-plan,upgrade}',
    ],
    'src/{domain/run,session/{scoring,counterfactual,findings}}': [...SCORING, 'unit/{domain/run,session}/*'],
    'src/server/lti': ['unit/server/*{lti,lms}*', 'e2e/lti*'],
    'src/{server,classroom,api,schema}': [...SERVER, 'released/earlier-*', 'modes/*'],
    'src/{lms,app/lms}': ['unit/lms/*', 'released/scorm', 'e2e/lms*', 'modes/*'],
    '{src/exam,items,exams}': [
      'unit/{exam,performance-tasks}/*',
      'unit/**/*{exam,quiz,question,grad}*',
      'released/{retired-questions,user-data,scorm}',
      'arch/generated-files',
    ],

    'src/{domain/production,session/year}': ['**/*year*'],
    'src/{domain/design,session/challenge,session/failure-test}': [
      '**/*{design,challenge,failure-test,turns}*',
    ],
    'src/domain/{records,failover/validation,**/*faults*}': ['unit/domain/fault-evidence'],
    'src/domain/failover': ['levels/{current-lab*,patch-script}', 'properties/dynamic-quorum'],
    'src/session/guides': ['unit/session/command-lines/*', 'unit/coach/*'],
    'src/session/{help,repairs}': ['unit/coach/*', 'properties/help', 'e2e/help', 'levels/current-labs'],
    'src/session': ['unit/session/*', 'levels/pace', 'modes/*'],
    'src/{kernel,domain,session}': [
      'unit/{domain,procedures}/**',
      'scenarios/restoring',
      'arch/{generated-files,exhaustiveness}',
      'e2e/determinism',
      '{levels,properties}/*',
    ],
    '{levels,src/levels,src/authoring}': ['unit/{authoring,coach,glossary}/*', 'levels/*'],
    '{learning-path,courses,src/courseware}': [
      '**/*{learning-path,course-plans,course-map}*',
      'unit/{cli,exam}/*',
    ],
    'src/{prompt,consoles/command-prompt,consoles/powershell}': [
      'unit/prompt/*',
      'levels/{current-lab*,patch-script}',
      'e2e/{command-prompt,powershell}',
    ],
    'src/scenarios': ['unit/{procedures,exam}/*', 'properties/read-only-steps', 'levels/learning-path'],
    'src/{cli,files,version}': ['unit/cli/*', 'server/administration', 'e2e/{imported-files,release}'],

    'src/{consoles,ui}': [
      'unit/consoles/*',
      'e2e/{wizards-*,screens-{cluster,exchange,windows,administration}}',
      'e2e/*{console,backup,recovery,keyboard,exchange,evs}*',
      'e2e/{cluster-{application,log},event-viewer,load-balancing,majority-node-set,workstation}',
      'e2e/{property-sheet,server-screen-size,keys-and-drags,one-screen,failover-cluster-manager,reloaded-screen}',
    ],
    'src/{rack,audio,app/play/rack-room}': ['e2e/{rack-*,office,hardware-labs,repair-by-keyboard}'],
    'src/{cluster-view,app/play/cluster-view}': ['**/*-{view,views}'],
    'src/app/{play/coach,play/room/help,game/help}': ['unit/coach/*', 'e2e/{help,*coach,first-*}'],
    'src/app/play': [
      'e2e/{screens-room,verdict,*debrief,counterfactual,inspector,failure-test,on-call,gradual-panels}',
      'e2e/{first-*,interface-edge-cases,current-lab-wording,*on-your-own}',
    ],
    'src/app/classroom': [
      'unit/app/{exam-sync,course-plans,handouts}',
      'e2e/{admission,answer-keys,explained-causes,late-submissions,needs-attention,retention,unsent-work}',
      'e2e/{*class*,closing-a-lab,course,grading,presenter,lesson,handouts,instructor-*,exam-session-tools,trusted-results,lti*}',
    ],
    'src/app/study': [
      'e2e/{*question*,answer-review,exhibits,practice,performance-tasks,server-plus,study-plan,learning-path}',
    ],
    'src/app/{challenge,year}': ['e2e/{design,challenge,year}*'],
    'src/app/editor': ['e2e/{level-editor*,custom-levels}'],
    'src/app/sandbox': ['**/sandbox*', '**/own-cluster'],
    'src/app/handbook': ['**/handbook*'],
    'src/app/game': ['properties/run-actor', 'e2e/{two-tabs,resilience,archived-runs,imported-files}'],
    'src/app/{home,shell,platform}': [
      'e2e/{screens-shell,navigation,course-map,daily-challenge,new-build,failed-downloads,offline,privacy,takeover}',
    ],
    'src/app': ['unit/app/*', 'e2e/size-budgets'],
    'src/report': ['unit/session/runbook', 'unit/app/handouts', 'unit/cli/own-cluster', 'e2e/own-cluster'],
    'src/{i18n,content}': [
      'unit/{glossary,coach}/*',
      'levels/current-lab-text',
      'e2e/{size-budgets,screens-*}',
    ],

    '{scripts/{ci,checks},test/arch,tsconfig*,.dependency-cruiser.mjs}': ['arch/*', 'unit/scripts/*'],
    '{scripts,public,package*.json,index.html,vite.config.ts}': [
      'e2e/{release,size-budgets,static-site,license-notices,build-progress,offline,other-browsers,windows-folder}',
    ],
    'test/released': ['released/*'],
    'test/properties': ['properties/*'],
    'test/support/class': SERVER,
    'test/support': ['e2e/{support,screens-*}'],
  },
};
