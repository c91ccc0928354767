import { toPlainLetters } from '#classroom';

/**
 * The column headers that are recognized, without spaces or punctuation. `name` is a full name unless a
 * `first` or `last` column completes it, as in "Name, Vorname". `person` can also be an ID.
 */
const HEADERS = {
  full: `fullname displayname legalname sortablename vollständigername anzeigename nomcomplet nombrecompleto
    nomecompleto volledigenaam imięinazwisko nazwiskoimię nazwiskoiimię jménoapříjmení adsoyad adısoyadı фио піб
    ονοματεπώνυμο 氏名 姓名 성명 lastfirst firstlast firstandlastname lastnamefirstname firstnamelastname
    namevorname vornamename nachnamevorname vornamenachname vorundnachname nomprénom prénomnom nometprénom
    nombreyapellidos apellidosynombre apellidosnombre cognomeenome nomeecognome`,
  first: `firstname first fname given givenname forename vorname prénom voornaam roepnaam imię förnamn fornavn etunimi
    keresztnév prenume křestníjméno primeironome adı имя імя όνομα 名`,
  prefix: 'tussenvoegsel voorvoegsel namenszusatz',
  last: `lastname last lname surname family familyname nachname familienname zuname nomdefamille apellido primerapellido
    apellidopaterno apellido1 cognome sobrenome apelido achternaam nazwisko příjmení priezvisko efternamn efternavn
    etternavn sukunimi vezetéknév prezime priimek soyad soyadı фамилия прізвище επώνυμο 姓`,
  secondLast: 'segundoapellido apellidomaterno apellido2',
  name: 'name namen nom nombre nome naam namn navn nimi név nume jméno meno 名前 이름',
  person: `student trainee participant learner attendee member employee candidate delegate pupil person teilnehmer
    teilnehmerin teilnehmende schüler schülerin studierende mitarbeiter étudiant élève stagiaire alumno aluno
    estudiante participante studente deelnemer`,
  role: 'role rolle rollen rol userrole',
  other: `# id no nr number idnumber userid sisuserid sisloginid username login benutzername matrikelnummer email
    emailaddress mail emailadresse section group gruppe class klasse course kurs company firma department abteilung
    institution room raum phone telefon status grade date datum`,
} as const;

export type ColumnRole = keyof typeof HEADERS;

const toKey = (header: string): string =>
  toPlainLetters(header)
    .replace(/\(.*\)|\[.*\]|['’]s\b/g, '')
    .replace(/[^\p{L}\p{N}#]/gu, '');

const roleByKey = new Map(
  Object.entries(HEADERS).flatMap(([role, headers]) =>
    headers.split(/\s+/).map((header) => [toKey(header), role as ColumnRole] as const),
  ),
);

const PERSON = `(?:${HEADERS.person.split(/\s+/).map(toKey).join('|')})s?`;
/** Matches the start of a header such as "Student first name", or the end of "Name of participant". */
const SUBJECT = new RegExp(`^${PERSON}|(?:of|ofthe|des|du|del)${PERSON}$`);

const findRole = (key: string) => roleByKey.get(key) ?? roleByKey.get(key.replace(/s$/, ''));

/** Returns what a column with this header contains, or null if the text is not a known header. */
export function getColumnRole(header: string): ColumnRole | null {
  const key = toKey(header);
  return findRole(key) ?? findRole(key.replace(SUBJECT, '')) ?? null;
}

/** The headers of a student ID, with the most specific first. "No." and "#" usually number the rows. */
const ID_HEADERS =
  `studentid studentnumber studentno matrikelnummer matrikelnr teilnehmernummer personalnummer
  employeeid idnumber idnummer sisuserid userid id`.split(/\s+/);

/** Lists the columns whose header names a student ID, with the likeliest first. */
export function listIdColumns(header: readonly string[]): readonly number[] {
  const keys = header.map(toKey);
  return ID_HEADERS.map((key) => keys.indexOf(key)).filter((column) => column >= 0);
}

export const isNameRole = (role: ColumnRole | null): boolean =>
  role !== null && role !== 'role' && role !== 'other';

/** Whether a cell in a role column describes someone who teaches the course. */
export const isStaffRole = (cell: string): boolean =>
  /teacher|instructor|trainer|tutor|organi[sz](?:er|ator)|dozent|lehrer|enseignant|profesor/i.test(cell);
