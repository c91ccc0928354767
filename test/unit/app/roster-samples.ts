import { decodeRoster, type Encoding } from '../../../src/app/classroom/instructor/roster/roster-encoding.ts';

type CodePage = Exclude<Encoding, 'detected'>;

/** Encodes text in a code page by looking up each character among all one-byte and two-byte sequences. */
function encode(text: string, encoding: CodePage): Uint8Array {
  const sequences = new Map<string, readonly number[]>();
  const add = (...bytes: number[]) => sequences.set(decodeRoster(Uint8Array.from(bytes), encoding), bytes);
  if (encoding === 'shift_jis') for (let pair = 0x8840; pair < 0x9900; pair++) add(pair >> 8, pair & 0xff);
  for (let byte = 0; byte < 256; byte++) add(byte);
  return Uint8Array.from([...text].flatMap((character) => sequences.get(character) ?? [0x3f]));
}

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');

export const ANNA_AND_TOM = ['Anna Berg', 'Tom Miller'];

export interface Sample {
  readonly content: string | Uint8Array;
  /** Defaults to `ANNA_AND_TOM`. */
  readonly names?: readonly string[];
  /** The reasons for the skipped rows, other than the header and blank rows. */
  readonly skipped?: readonly string[];
  /** The setting that the importer must ask for. One of the answers must give the names. */
  readonly asks?: string;
  /** The encoding that the instructor must select, because it is not detected. */
  readonly encoding?: CodePage;
}

/** Invented rosters in the layouts that people and programs produce. */
export const samples: Readonly<Record<string, Sample>> = {
  'a header in two languages': {
    content: 'First name,Last name\nVorname,Nachname\nAnna,Berg\nTom,Miller',
    skipped: ['aboveHeader'],
  },
  'a header that is wrapped over two rows': {
    content: 'Last,First\nname,name\nBerg,Anna\nMiller,Tom',
    skipped: ['aboveHeader'],
  },
  'a merged header with subheadings': {
    content: 'No,Name,,Email\n,Family,Given,\n1,Berg,Anna,a@example.com\n2,Miller,Tom,t@example.com',
    skipped: ['aboveHeader'],
  },
  'a merged header in German': {
    content: 'Name;\nVorname;Nachname\nAnna;Berg\nTom;Miller',
    skipped: ['aboveHeader'],
  },
  'a header with instructions': {
    content:
      'First name,Last name,Role\nRequired,(as in passport),\nAnna,Berg,\nKim,Lee,Teacher\nTom,Miller,',
    skipped: ['aboveHeader', 'staff'],
  },
  'formula errors in a CSV file': {
    content: 'Vorname;Nachname;Note\nAnna;Berg;#DIV/0!\nKim;#NV;2\n#BEZUG!;Lee;1\nTom;Miller;3',
    skipped: ['formulaError', 'formulaError'],
  },
  'Moodle participants': {
    content:
      '\ufeff"First name","Last name","Email address",Groups\nAnna,Berg,a@example.com,A\nTom,Miller,t@example.com,\n',
  },
  'Moodle grades in German': {
    content:
      'Vorname;Nachname;ID-Nummer;Institution;Abteilung;E-Mail-Adresse;"Kurs gesamt (Punkte)"\nAnna;Berg;;;;a@example.com;85,5\nTom;Miller;;;;t@example.com;-',
  },
  'Moodle user upload': {
    content:
      'username,firstname,lastname,email,course1,role1\naberg,Anna,Berg,a@example.com,ex,student\ntmiller,Tom,Miller,t@example.com,ex,student',
  },
  'Moodle grading worksheet': {
    content:
      'Identifier,"Full name","Email address",Status\n"Participant 7","Anna Berg",a@example.com,New\n"Participant 8","Tom Miller",t@example.com,New',
  },
  'Canvas gradebook': {
    content:
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (77)\n,,,,,Manual Posting\n    Points Possible,,,,,100.00\n"Berg, Anna",1,a,a,A,90\n"Miller, Tom",2,t,t,A,\n"Student, Test",3,,f00,A,',
    skipped: ['noName', 'note', 'testStudent'],
  },
  'Blackboard Grade Center': {
    content: utf16(
      '"Last Name"\t"First Name"\t"Username"\t"Student ID"\r\n"Berg"\t"Anna"\t"ab"\t"1"\r\n"Miller"\t"Tom"\t"tm"\t"2"\r\n"Lee_PreviewUser"\t"Kim"\t"kl_previewuser"\t""\r\n',
    ),
    skipped: ['testStudent'],
  },
  'Teams attendance report': {
    content: utf16(`1. Summary\nMeeting title\tClusters\nAttended participants\t3\n\n2. Participants
Name\tFirst Join\tEmail\tRole\nKim Lee\t3/2/26, 9:00 AM\tk@example.com\tOrganizer
Berg, Anna\t3/2/26, 9:01 AM\ta@example.com\tAttendee\nTom Miller (Guest)\t3/2/26, 9:02 AM\t\tPresenter
\n3. In-Meeting Activities\nName\tJoin Time\tEmail\tRole\nBerg, Anna\t3/2/26, 9:01 AM\ta@example.com\tAttendee`),
    skipped: ['aboveHeader', 'aboveHeader', 'aboveHeader', 'aboveHeader', 'staff', 'note', 'duplicate'],
  },
  'Outlook contacts': {
    content:
      '"Title","First Name","Middle Name","Last Name","Suffix","Company","Notes"\r\n"","Anna","","Berg","","Contoso","Two\r\nlines"\r\n"Dr.","Tom","J.","Miller","","",""',
  },
  'Outlook recipients': { content: '"Berg, Anna" <a@example.com>; Tom Miller <t@example.com>' },
  'Outlook meeting responses': {
    content:
      'Name\tAttendance\tResponse\nBerg, Anna\tRequired Attendee\tAccepted\nMiller, Tom\tOptional Attendee\tNone',
  },
  'Zoom participants': {
    content:
      'Name (Original Name),User Email,Total Duration (Minutes),Guest\nAnna Berg,a@example.com,61,No\nTom Miller,,58,Yes',
  },
  'Active Directory export': {
    content:
      '#TYPE Microsoft.ActiveDirectory.Management.ADUser\n"GivenName","Name","SamAccountName","Surname"\n"Anna","aberg","aberg","Berg"\n"Tom","tmiller","tmiller","Miller"',
    skipped: ['aboveHeader'],
  },
  'a plain list with odd spaces': { content: '\n Anna\u00a0Berg \n\nTom  Miller\u200b\n' },
  'a list from a chat': { content: '```csv\nBerg, Anna\nMiller, Tom\n```', skipped: ['note', 'note'] },
  'a stray zero byte and a spreadsheet error': { content: 'No.,Name\n#N/A,Anna Berg\0\n2,Tom Miller' },
  'an empty name column': { content: 'Name,Username\n,aberg', names: [], skipped: ['noName'] },
  'account names beside remarks': {
    content: 'Student01,late\nStudent02,excused',
    names: ['Student01', 'Student02'],
    asks: 'columns',
  },
  'groups and bare addresses': {
    content: 'Group A\nAnna Berg a@example.com\n\nGroup B\nTom Miller t@example.com',
    skipped: ['note', 'note'],
  },
  'siblings without a header': {
    content: '1,Anna,Berg\n2,Tom,Berg',
    names: ['Anna Berg', 'Tom Berg'],
    asks: 'columns',
  },
  'the last name Student': {
    content: 'Anna,Berg\nTom,Student\nKim,Lee',
    names: ['Anna Berg', 'Tom Student', 'Kim Lee'],
    asks: 'columns',
  },
  'a numbered list': { content: '1. Anna Berg\n2) Tom Miller\n' },
  'one line of names': { content: 'Anna Berg, Tom Miller, Kim Lee', names: [...ANNA_AND_TOM, 'Kim Lee'] },
  'a list with mixed name orders': {
    content: 'Berg, Anna\nTom Miller\nKing, Martin',
    names: [...ANNA_AND_TOM, 'Martin King'],
  },
  'unquoted commas below one header': {
    content: 'Name\nvan der Berg, Anna\nKing, Martin, Jr.',
    names: ['Anna van der Berg', 'Martin King Jr.'],
  },
  'IDs and addresses without a header': {
    content: '1001;Anna Berg;a@example.com\n1002;Tom Miller;t@example.com',
  },
  'roles without a header': { content: 'Anna Berg,Student\nTom Miller,Student' },
  'IDs in a Student column': { content: 'Student,Name\ns1001,Anna Berg\ns1002,Tom Miller' },
  'a full name beside a last name': { content: 'Name,Surname\nAnna Berg,Berg\nTom Miller,Miller' },
  'several kinds of names': {
    content:
      'Course name,User name,Student first name,Student last name\nClusters,ab,Anna,Berg\nClusters,tm,Tom,Miller',
  },
  'a title that is also a header': {
    content:
      'Participants;\nName:;Spring term\n;\nName;Vorname\nBerg;Anna\nMiller;Tom\n;\nSumme;2\nStand: 02.03.2026;',
    skipped: ['aboveHeader', 'aboveHeader', 'note', 'note'],
  },
  'a separator line': { content: 'sep=;\nName;Room\n=Anna;7', names: ['=Anna'], skipped: ['aboveHeader'] },
  'a shifted row': {
    content: 'Name,Email\nAnna Berg,a@example.com\nMiller, Tom,t@example.com',
    names: ['Anna Berg'],
    skipped: ['extraCells'],
  },
  'repeated, long and damaged names': {
    content: `Name\nAnna Berg\nANNA BERG\n${'Long'.repeat(11)}\n?ukasz Nowak\nJÃ¶rg Roth\nt@example.com\n---`,
    names: ['Anna Berg'],
    skipped: ['duplicate', 'tooLong', 'garbled', 'garbled', 'notAName', 'notAName'],
  },
  'Dutch name prefixes': {
    content: 'Achternaam;Tussenvoegsel;Voornaam\nBerg;van der;Anna\nVisser;;Tom',
    names: ['Anna van der Berg', 'Tom Visser'],
  },
  'an unknown language': { content: 'Tunnus;Opiskelija\n1;Anna Berg\n2;Tom Miller' },
  'Spanish in Windows-1252': {
    content: encode('Apellidos;Nombre\nMuñoz García;José', 'windows-1252'),
    names: ['José Muñoz García'],
  },
  'Danish in Windows-1252': { content: encode('Navn\nSøren Holm', 'windows-1252'), names: ['Søren Holm'] },
  'Polish in Windows-1250': {
    content: encode('Imię;Nazwisko\nŁukasz;Wałęsa', 'windows-1250'),
    names: ['Łukasz Wałęsa'],
    encoding: 'windows-1250',
  },
  'Czech in Windows-1250': {
    content: encode('Jiří Dvořák\nAleš Novák', 'windows-1250'),
    names: ['Jiří Dvořák', 'Aleš Novák'],
    encoding: 'windows-1250',
  },
  'Turkish in Windows-1254': {
    content: encode('Adı;Soyadı\nAyşe;Yıldız\nİlker;Çağlar', 'windows-1254'),
    names: ['Ayşe Yıldız', 'İlker Çağlar'],
    encoding: 'windows-1254',
  },
  'Russian in Windows-1251': {
    content: encode('Фамилия;Имя\nПетров;Иван', 'windows-1251'),
    names: ['Иван Петров'],
    encoding: 'windows-1251',
  },
  'Japanese in Shift-JIS': {
    content: encode('氏名\n山田 太郎', 'shift_jis'),
    names: ['山田 太郎'],
    encoding: 'shift_jis',
  },
  'German from a Mac': {
    content: encode('Name\rJörg Müller\r', 'macintosh'),
    names: ['Jörg Müller'],
    encoding: 'macintosh',
  },
  'German from MS-DOS': {
    content: encode('Name\nJörg Müller', 'ibm850'),
    names: ['Jörg Müller'],
    encoding: 'ibm850',
  },
  'UTF-16 without a byte-order mark': {
    content: utf16('Łukasz Nowak\n').subarray(2),
    names: ['Łukasz Nowak'],
  },
  'an encoding that the words do not decide': {
    content: encode('Name\nIvan Kovač', 'windows-1250'),
    names: ['Ivan Kovač'],
    encoding: 'windows-1250',
  },
  'two name columns without a header': { content: 'Berg,Anna\nMiller,Tom', asks: 'columns' },
  'names and companies without a header': {
    content: 'Anna Berg, Contoso\nTom Miller, Fabrikam',
    asks: 'columns',
  },
  'an unknown header beside Name': { content: 'Name;Rufname\nBerg;Anna\nMiller;Tom', asks: 'columns' },
  'a title above a plain list': { content: 'Exchange clusters\n\nAnna Berg\nTom Miller', asks: 'headerRow' },
};
