// The top-level keys that cloud-init documents, and the secrets that they can hold.
import { hasSecretForm } from '../../../core/secrets/secret-forms.ts';
import { isPublicText } from '../../../core/secrets/secret-words.ts';
import { dottedPath, eachLeaf } from '../../../core/value-paths.ts';
import { type Json, listOf, objectOf, textAt } from '../../../core/values/value.ts';

/** A secret under these keys stops only a create, because a machine that has one already can't be given another file. */
export const CHECKED_AT_CREATE =
  'ssh_pwauth disable_root users package_update package_upgrade packages write_files runcmd final_message'.split(' ');

const OTHER_KEYS = `
  allow_public_ssh_keys ansible apk_repos apt apt_pipelining apt_reboot_if_required apt_update apt_upgrade
  authkey_hash autoinstall bootcmd byobu_by_default ca-certs ca_certs chef chpasswd cloud_config_modules
  cloud_final_modules cloud_init_modules create_hostname_file datasource datasource_list def_log_file
  device_aliases disable_ec2_metadata disable_root_opts disk_setup drivers fan fqdn fs_setup groups growpart
  grub-dpkg grub_dpkg hostname keyboard landscape launch-index locale locale_configfile lxd manage_etc_hosts
  manage_resolv_conf manual_cache_clean mcollective merge_how merge_type migrate mount_default_fields mounts
  network no_ssh_fingerprints ntp output package_reboot_if_required password phone_home power_state
  prefer_fqdn_over_hostname preserve_hostname puppet random_seed reporting resize_rootfs resolv_conf
  rh_subscription rpi rsyslog salt_minion snap spacewalk ssh ssh_authorized_keys ssh_deletekeys
  ssh_fp_console_blacklist ssh_genkeytypes ssh_import_id ssh_key_console_blacklist ssh_keys ssh_publish_hostkeys
  ssh_quiet_keygen swap syslog_fix_perms system_info timezone ubuntu_advantage ubuntu_pro unverified_modules
  updates user vendor_data vendor_data2 version wireguard yum_repo_dir yum_repos zypper`
  .trim()
  .split(/\s+/);

export const CLOUD_INIT_KEYS = [...CHECKED_AT_CREATE, ...OTHER_KEYS];

const SECRET_KEY =
  /(^|[-_.])(password|passwd|passphrase|token|secret|private|(private|validation)[-_]cert|(private|activation|registration|token|secret|api)[-_]key)$|^chpasswd\.list$/i;
/** Ansible and Chef take a file's path under these keys. */
const PATH_KEY = /\.(private_key|encrypted_data_bag_secret)$/;
/** cloud-init's own way to give a user a password. */
const PASSWORD_HASH = /^users\.(hashed_)?passwd$/;
/** With these values the machine makes or has the secret itself. */
const MADE_BY_MACHINE = /^([\w.-]+:)?(R|RANDOM)$|^system$/;

/** Whether the value of a top-level key has a password, a token or a private key. */
export function holdsSecret(key: string, value: Json): boolean {
  if (!CLOUD_INIT_KEYS.includes(key)) return false;
  // A command may be a list of arguments.
  let isFound = listOf(value).some((item) => hasSecretForm(listOf(item).join(' ') || decodedFile(item), false));
  eachLeaf({ [key]: value }, (leaf, keys) => {
    isFound ||= isSecret(String(leaf ?? ''), dottedPath(keys));
  });
  return isFound;
}

/** The text of an entry of `write_files` in base64, as keys often are. */
function decodedFile(entry: Json): string {
  const file = objectOf(entry);
  return /^b(ase)?64$/.test(textAt(file, 'encoding')) ? Buffer.from(textAt(file, 'content'), 'base64').toString() : '';
}

function isSecret(text: string, path: string): boolean {
  if (PASSWORD_HASH.test(path)) return false;
  if (hasSecretForm(text, false)) return true;
  if (!SECRET_KEY.test(path) || (PATH_KEY.test(path) && /^[~.]?\//.test(text))) return false;
  return !text.split('\n').every((line) => isPublicText(line) || MADE_BY_MACHINE.test(line));
}
