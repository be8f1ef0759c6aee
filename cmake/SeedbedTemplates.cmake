# seedbed_embedded(OUT ROOT PATH...): generates table entries that embed the files in a source.
function(seedbed_embedded out root)
  set(entries)
  foreach(path IN LISTS ARGN)
    file(READ ${root}/${path} text)
    string(APPEND entries "    {\"${path}\",\n     R\"template(${text})template\"},\n")
  endforeach()
  set(${out} "${entries}" PARENT_SCOPE)
endfunction()

# seedbed_report_files(OUT): generates a source that embeds tools/report, for sim/report/files.h.
# Adding, removing or changing a file triggers reconfiguration.
function(seedbed_report_files out)
  set(report ${PROJECT_SOURCE_DIR}/tools/report)
  file(GLOB report_files RELATIVE ${report} ${report}/*.html ${report}/*.css ${report}/*.js
       ${report}/uplot/*)
  file(GLOB watched ${report}/*.html ${report}/*.css ${report}/*.js)
  seedbed_watch("${report};${watched}")
  seedbed_embedded(report_entries ${report} ${report_files})
  set(source ${PROJECT_BINARY_DIR}/report_files.cpp)
  file(CONFIGURE OUTPUT ${source} @ONLY CONTENT
       [[#include "sim/report/files.h"

std::span<const seedbed::host::PageFile> seedbed::host::page_files() {
  static constexpr PageFile kFiles[] = {
@report_entries@  };
  return kFiles;
}
]])
  set(${out} ${source} PARENT_SCOPE)
endfunction()

# seedbed_catalogue(OUT): does the same with the scripts of the servers that `like` can name.
function(seedbed_catalogue out)
  set(folder ${PROJECT_SOURCE_DIR}/sim/programs/servers/spec/catalogue)
  file(GLOB scripts ${folder}/*.sh)
  seedbed_watch("${folder};${scripts}")
  file(GLOB scripts RELATIVE ${folder} ${folder}/*.sh)
  seedbed_embedded(entries ${folder} ${scripts})
  string(REPLACE ".sh\",\n" "\",\n" entries "${entries}")
  set(source ${PROJECT_BINARY_DIR}/catalogue.cpp)
  file(CONFIGURE OUTPUT ${source} @ONLY CONTENT
       [[#include "sim/programs/servers/spec/service_catalogue.h"

std::span<const seedbed::servers::CatalogueService> seedbed::servers::service_catalogue() {
  static constexpr CatalogueService kServices[] = {
@entries@  };
  return kServices;
}
]])
  set(${out} ${source} PARENT_SCOPE)
endfunction()

# seedbed_templates(OUT): does the same with tools/new, for tools/cli/help/templates.h. The
# systems of scenarios/servers are added under servers/, for `new server --like`.
function(seedbed_templates out)
  set(new ${PROJECT_SOURCE_DIR}/tools/new)
  file(GLOB_RECURSE new_files RELATIVE ${new} ${new}/*)
  file(GLOB_RECURSE new_watched LIST_DIRECTORIES true ${new}/*)
  seedbed_watch("${new};${new_watched}")
  seedbed_embedded(new_entries ${new} ${new_files})
  set(scenarios ${PROJECT_SOURCE_DIR}/scenarios)
  file(GLOB system_files RELATIVE ${scenarios} ${scenarios}/servers/*/*)
  list(FILTER system_files INCLUDE REGEX "\\.(cnf|escript|py|sh|yaml)$")
  list(FILTER system_files EXCLUDE REGEX "/issue-[^/]*$")
  file(GLOB systems_watched ${scenarios}/servers/*/*)
  seedbed_watch("${scenarios}/servers;${systems_watched}")
  seedbed_embedded(system_entries ${scenarios} ${system_files})
  string(APPEND new_entries "${system_entries}")
  set(source ${PROJECT_BINARY_DIR}/templates.cpp)
  file(CONFIGURE OUTPUT ${source} @ONLY CONTENT
       [[#include "tools/cli/help/templates.h"

namespace seedbed::cli {

std::span<const Template> templates() {
  static constexpr Template kTemplates[] = {
@new_entries@  };
  return kTemplates;
}

}  // namespace seedbed::cli
]])
  set(${out} ${source} PARENT_SCOPE)
endfunction()
