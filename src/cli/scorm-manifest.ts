import type { LmsPackageConfig } from '#lms';
import { CREATED_WITH } from '#version';

/** The package metadata that the LMS reads. */
export interface Manifest extends Pick<LmsPackageConfig, 'version' | 'passMark'> {
  readonly id: string;
  readonly title: string;
  /** File paths in the package. The first is the launch page. */
  readonly files: readonly string[];
}

const SCHEMAS = {
  '1.2': {
    names: `xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2"`,
    version: '1.2',
    type: 'adlcp:scormtype',
    passMark: (score: number) => `<adlcp:masteryscore>${score}</adlcp:masteryscore>`,
  },
  '2004': {
    names: `xmlns="http://www.imsglobal.org/xsd/imscp_v1p1"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_v1p3"`,
    version: '2004 4th Edition',
    type: 'adlcp:scormType',
    passMark: (score: number) => `<imsss:sequencing xmlns:imsss="http://www.imsglobal.org/xsd/imsss">
          <imsss:objectives>
            <imsss:primaryObjective objectiveID="exam" satisfiedByMeasure="true">
              <imsss:minNormalizedMeasure>${score / 100}</imsss:minNormalizedMeasure>
            </imsss:primaryObjective>
          </imsss:objectives>
        </imsss:sequencing>`,
  },
} as const;

/** Generates `imsmanifest.xml` for a package with a single sharable content object (SCO). */
export function generateManifestXml({ id, title, version, files, passMark }: Manifest): string {
  const { names, version: schemaVersion, type } = SCHEMAS[version];
  const [page = ''] = files;
  const mastery = passMark === undefined ? '' : `\n        ${SCHEMAS[version].passMark(passMark)}`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<!-- ${CREATED_WITH} -->
<manifest identifier="cluster-room-${id}" version="1"
  ${names}>
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>${schemaVersion}</schemaversion>
  </metadata>
  <organizations default="organization">
    <organization identifier="organization">
      <title>${escapeXml(title)}</title>
      <item identifier="item" identifierref="game">
        <title>${escapeXml(title)}</title>${mastery}
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="game" type="webcontent" ${type}="sco" href="${page}">
${files.map((path) => `      <file href="${escapeXml(path)}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}

const escapeXml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
