# Writes the source `output` and its dependency file, for the checkout `root` of this `version`.
# It also writes the version to version.txt in the same folder, which names the packages.
cmake_policy(VERSION 3.25)

set(folders protocols sim tools/cli tools/new tools/python tools/report)
list(TRANSFORM folders REPLACE "(.+)" "${root}/\\1/*" OUTPUT_VARIABLE patterns)
file(GLOB_RECURSE files RELATIVE ${root} ${patterns})
list(FILTER files INCLUDE REGEX "\\.(cpp|css|h|html|js|py|sh)$")
set(hashes)
foreach(file IN LISTS files)
  file(SHA1 ${root}/${file} hash)
  string(APPEND hashes "${hash} ${file}\n")
endforeach()
string(SHA1 sources "${hashes}")
string(SUBSTRING ${sources} 0 16 sources)
list(TRANSFORM files PREPEND ${root}/)

function(git out)
  execute_process(COMMAND git --no-optional-locks -C ${root} ${ARGN} OUTPUT_VARIABLE text ERROR_QUIET
                  OUTPUT_STRIP_TRAILING_WHITESPACE)
  set(${out} "${text}" PARENT_SCOPE)
endfunction()

set(revision v${version})
if(EXISTS ${root}/.git)  # Otherwise git might find the repository of an enclosing project.
  set(ENV{TZ} UTC)
  git(commit log -1 --no-show-signature --abbrev=8 --date=format-local:%Y%m%d%H%M --format=+%cd.g%h)
  git(changes status --porcelain -- ${folders})
  git(log rev-parse --path-format=absolute --git-path logs/HEAD)
  string(APPEND version "${commit}")
  if(commit)
    git(revision rev-parse HEAD)
  endif()
  if(commit AND changes)
    string(APPEND version .modified)
  endif()
  if(EXISTS "${log}")
    list(APPEND files ${log})
  endif()
endif()

file(WRITE ${output} "#include \"tools/cli/common/build_id.h\"

seedbed::cli::BuildId seedbed::cli::build_id() { return {\"${version}\", 0x${sources}U, \"${revision}\"}; }
")
cmake_path(REPLACE_FILENAME output version.txt OUTPUT_VARIABLE version_file)
file(WRITE ${version_file} ${version})
list(PREPEND files ${output}:)
list(TRANSFORM files REPLACE " " "\\\\ ")
list(JOIN files " \\\n" rule)
file(WRITE ${output}.d "${rule}\n")
